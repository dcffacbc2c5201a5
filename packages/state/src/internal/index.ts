// For the other packages of exactly this version. No promise is made about these names.
export { isConditional, isStamped, PLACE_BYTES_MAX } from '../command/command.ts';
export { batchConditionsHold } from '../command/batch-condition.ts';
export { splitSystemKey, systemKey, systemPrefix } from '../command/system-key.ts';
export { checkAtomicity, checkConditions } from '../command/check-command.ts';
export { checkKey, checkTimestamp, checkValue, checkVersion } from '../command/check-fields.ts';
export { COMMAND_FORMAT_VERSION } from '../codec/command-codec.ts';
export { changesState } from '../command/apply-outcome.ts';
export { atomicityOf, cancelsBatch, hasCondition, isCancelled } from '../command/atomicity.ts';
export { decide } from '../machine/decide.ts';
export { BEFORE_EVERY_EXPIRY, isExpired, isForgotten, isPresent } from '../command/entry.ts';
export { keyText } from '../bytes/key-text.ts';
export type { BatchEvaluation, Evaluation } from '../machine/state-machine.ts';
export { StateMachine } from '../machine/state-machine.ts';
export { recordsInOrder } from '../snapshot/serialize-snapshot.ts';
export { nextVersion } from '../machine/version-counter.ts';
export {
  ArgumentRangeError,
  ArgumentTypeError,
  behindZeros,
  copyBytes,
  equalBytes,
  joinBytes,
  toHex,
  unreachable,
  withOwnBytes,
  withoutControls,
  valueOutside,
} from '@htkv/base/internal';
export { firstForm } from '../bytes/later-form.ts';
