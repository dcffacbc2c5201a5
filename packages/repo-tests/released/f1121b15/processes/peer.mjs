/** A process that runs the functions that `check.mjs` sends it. */
import '../../5ecbe38f/processes/peer.mjs';
