/** The address space of a store that was created without `maxLogSize`. */
import { AddressSpace } from '../src/format/address.ts';

export const ADDRESSES: AddressSpace = new AddressSpace();
