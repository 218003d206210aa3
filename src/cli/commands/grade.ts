import { examples, type DefineCommand } from "../command.ts";
import type { GradeOptions } from "../grade.ts";

export const defineGrade: DefineCommand = (command, { print }) =>
  command
    .summary("test a design against one of the Sandbox's challenges")
    .description(
      "Run a design from time zero on three seeds, with a challenge's load, faults, and fixed settings. The script's own faults are ignored. Exits with 1 if a goal isn't met.",
    )
    .argument("<challenge>", "the challenge's ID, such as flash-sale")
    .argument("[design]", "a file or a link")
    .option("--start", "print the challenge and its starting design instead")
    .addHelpText(
      "after",
      examples("grade payments --start > shop.txt", "grade payments shop.txt --json"),
    )
    .action(async (id: string, source: string | undefined, options: GradeOptions) => {
      const { gradeCommand } = await import("../grade.ts");
      print(gradeCommand(id, source, options), options);
    });
