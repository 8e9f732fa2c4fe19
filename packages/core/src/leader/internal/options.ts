import * as Cron from "effect/Cron"
import * as Duration from "effect/Duration"
import * as Result from "effect/Result"
import * as Field from "../../options/Field.ts"
import { clip } from "../../safeguards/internal/foreign.ts"
import { readCron } from "./cron.ts"

const election = {
  minMembers: Field.integer({
    description: "How many candidates there must be, counting your own node, before the job starts.",
    default: 1,
    minimum: 1
  }),
  settle: Field.duration({
    description:
      "How long a new node looks for other candidates before it starts the job. The wait ends early if another node is already running the job. Before a node becomes the first leader, it also connects to the members that it has heard of, and checks with each that it knows about all candidates. That can take longer if the network is slow, the cluster is busy or a member is paused.",
    default: "3 seconds",
    read: (length) => Result.succeed(length)
  }),
  stopTimeout: Field.duration({
    description:
      "How long a node that is leaving waits for its job to stop. It stays the leader until then, so that the job doesn't run on two nodes at once.",
    otherwise: "the node's `drainTimeout`",
    read: (length) => Result.succeed(length)
  })
}

/** All options of `Leader.make` and `Leader.run`. */
export const options = Field.struct(election)

/** Whether a time zone's name is an abbreviation that is used for several zones, or for only half of the year. */
const isAmbiguous = (zone: string): boolean => /^[a-z]{2}t$/i.test(zone) && !/^(gm|uc|ce|ee|me|we)t$/i.test(zone)

const readTimeZone = (timeZone: string): Result.Result<string, string> => {
  if (Result.isFailure(Cron.parse("* * * * *", clip(timeZone)))) return Result.fail("")
  if (!isAmbiguous(timeZone)) return Result.succeed(timeZone)
  const meaning = new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone
  return Result.fail(`this abbreviation is ambiguous, and JavaScript takes it to be ${meaning}`)
}

/**
 * The options of a schedule, except `lastRun` and `store`. This is a function, so that bundlers can drop `Cron` from apps
 * that have no schedules.
 */
export const scheduleOptions = () =>
  Field.struct({
    cron: Field.text({
      description: "When to run, as a cron expression.",
      expected: 'a cron expression such as "0 3 * * *"',
      read: (text) => Result.map(readCron(clip(text)), () => text)
    }),
    timeZone: Field.text({
      description: "The time zone for `cron`.",
      default: "UTC",
      expected: 'a time zone such as "Europe/Berlin" or "UTC"',
      read: readTimeZone
    }),
    catchUp: Field.duration({
      description:
        "How late a run may start. Runs that are overdue by more than this are skipped, and gc logs a warning.",
      otherwise: "1 day, or until the next run is due if that is longer",
      read: Result.liftPredicate(Duration.isPositive, () => "")
    }),
    missed: Field.oneOf(["all", "latest"], {
      description:
        'Which runs to do if several are overdue: `"all"` does each of them in order, and `"latest"` only the newest.',
      default: "all"
    }),
    ...election
  })
