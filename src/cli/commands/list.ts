import { examples, type DefineCommand } from "../command.ts";

export const defineList: DefineCommand = (command, { print }) =>
  command
    .description("list the lessons with their rules and parameters")
    .addHelpText("after", examples("list", "list --json"))
    .action(async (options: { readonly json?: boolean }) => {
      const { listCommand } = await import("../list.ts");
      print(await listCommand(), options);
    });
