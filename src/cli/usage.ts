/** Something in the command line or its input is wrong: one sentence on standard error, exit code 2. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** Stands for standard output in place of a file's name. */
export const STANDARD_OUTPUT = "-";

export const HELP = `netsplit <command>

  list                         the lessons, with their rules and knobs
  run <lesson>                 runs one from its start
      --seed N                 the run's chance (default 1)
      --for 30s                how much simulated time (default 30s, or the script's own “until”)
      --rule-off R             starts with a rule off; may be repeated
      --set K=V                starts with a knob turned; may be repeated
      --do "at 5s crash n1"    an action; may be repeated, in the order of time
      --script FILE            a script file to start from
      --events                 prints all that happens, an event a line
      --at 1.4s                prints what stands at each node then, and what is on its way; may be repeated
      --history FILE           writes what clients asked and heard, for “check”; - is standard output, and the rest goes to standard error
  search <lesson>              looks for a bad run; what it prints, “replay” takes
      --rule-off R, --set K=V  as for run
      --budget 60s             how much of your time it may take
      --seed N                 the search's own chance (default 1)
      --runs N                 at most so many random walks (default: as many as the budget allows)
      --method M               walks, exhaustive, or both (default)
      --unaided                takes no hints from the bad runs that the lesson has recorded
      --promise P              only a run that breaks this promise
      --allow crashes=2        at most so many of a kind in a run; may be repeated: crashes, cuts, partitions,
                               pauses, drops, duplicates, delays, drifts, fires, requests,
                               betrayals
      --script FILE            from a script's end on, or with --from 5s from that moment
      --workers N              default: as many as the machine has cores
  hunt                         searches all lessons in turn for broken promises, all rules on and knobs off their defaults,
                               until Ctrl-C; each find is a script that “run --script” plays
      --minutes N              ends after so long
      --lesson a,b             only these lessons
      --folder DIR             where finds go (default: hunt)
      --seed N, --workers N    as for search
  replay <file or link>        runs a saved script and says whether it ends as it did; also plays a real system's recording,
                               a ShiViz log, or OpenTelemetry spans as JSON; --history, --events and --at as for run
  claims <file>...             whether what scripts claim in their comments is true, such as “#= 1.4s n1 [x Oslo]” or
                               “#try at 1s crash n1 => c1 RETURNS read: fail”; src/sdk/teaching/claims.ts lists the forms
  check <file>                 judges a history from elsewhere: Jepsen's and Maelstrom's logs, EDN, JSON or CSV, Elle's
                               transactions, Porcupine's histories, etcd's robustness reports, Netsplit's JSON;
                               a real system's recording; also as .gz; - reads standard input
      --model M                the kind of object (default: guessed): register, cas-register, key-value, queue,
                               unordered-queue, lock, counter, set, bank, overdraft-bank, transactions, etcd
      --consistency C          what is asked: linearizable (default), sequential, causal, eventual, …; of transactions
                               strict-serializable, serializable (default), repeatable-read, snapshot-isolation,
                               strong-session-snapshot-isolation, read-committed, read-uncommitted
      --initial 0              what every key or account held at first; or for each its own: '{x 1, y 2}'
      --failed-cas mismatch    a failed cas found another value (default: no-effect, it only did not happen)
      --without-calls          accepts a history without :invoke lines
      --html FILE              writes the verdict and its proof as one page
      --budget 60s             how much of your time it may take; then the verdict is “unknown”
      --memory 256             how many MB a search may use to remember states

  --json                       one JSON document on standard output

Exit code 0: fine; 1: a judge found a violation, promised or not, or a claim is false; 2: bad usage or input;
4: “check” could not decide.
`;
