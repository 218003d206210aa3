import { examples, type DefineCommand } from "../command.ts";
import { atOption, eventsOption, historyOption, type DetailOptions } from "../options.ts";

export const defineReplay: DefineCommand = (command, { print }) =>
  command
    .summary("replay a script, a shared link, or a recording")
    .description(
      "Replay a script or a shared link, and report whether the run still has the same hash. Also plays a recording of a real system, a ShiViz log, or OpenTelemetry spans in JSON.",
    )
    .argument("<source>", "a file or a link")
    .addOption(eventsOption())
    .addOption(atOption())
    .addOption(historyOption())
    .addHelpText(
      "after",
      examples(
        "replay failing.txt",
        'replay "http://localhost:4173/#/cap?run=…"',
        "replay spans.json --events",
      ),
    )
    .action(async (source: string, options: DetailOptions & { readonly json?: boolean }) => {
      const { replayCommand } = await import("../run.ts");
      print(await replayCommand(source, options), options);
    });
