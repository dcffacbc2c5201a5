/** Exits with 0 if the change since `HTKV_BASE` can affect the package in the given folder, and otherwise with 3. */
import { changedFiles, isAffected } from './affected.ts';

if (!isAffected(process.argv[2]!, changedFiles())) process.exitCode = 3;
