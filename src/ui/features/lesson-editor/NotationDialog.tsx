import { Dialog } from "../../components/Dialog.tsx";
import styles from "./LessonEditor.module.css";

const TOPICS = [
  {
    title: "A scene plays one run",
    help: "The code spans under a heading are directives. Without “stage,” the scene shows every node.",
    example:
      "## A slow write\n\n`run scene-1` `opens 0s` `pace 0.2`\n`stage n1 30 40, n2 70 40, c1 30 85`",
  },
  {
    title: "A beat plays and then pauses",
    help: "Its heading is the caption. It can play to a time, to “c1 returns,” or to “n1>n2 arrives.”",
    example:
      "### The write reaches n2.\n\n`to n1>n2 arrives` `light n1 n2` `figure contents`\n\n**Watch:** Follow the message from n1.\n\nExplain it here, with **bold**, lists, tables, and $R + W > N$.",
  },
  {
    title: "A question",
    help: "Put the correct answer first. Netsplit moves it to another position.",
    example:
      "### ? What does n2 store now?\n\n- [x] _Park._ Right. The write arrived.\n- [ ] _Zoo._ No. That was the old value.",
  },
  {
    title: "An exercise",
    help: "It comes last in its scene, and it’s graded from the run.",
    example:
      "### Your turn: Crash a replica.\n\n`tools crash` `goal n2 CRASHES` `solution at 1s crash n2`\n\n**Watch:** Say what is about to happen.\n\n**Solved:** Say what this shows.",
  },
  {
    title: "A run is a script",
    help: "The easiest way to get one is to show a lab in the preview and add a moment as a scene.",
    example:
      "scenario cap\nset workload off\nlatency all 100ms\nat 100ms client c1 write x Park\nat 1s crash n2\nuntil 2s",
  },
];

/** Summarizes the notation of `lesson.md`, with an example of each part. */
export function NotationDialog({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog title="Notation" onClose={onClose}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The text scrolls, so the keyboard must reach it. */}
      <div className={styles.notation} tabIndex={0}>
        {TOPICS.map(({ title, help, example }) => (
          <section key={title}>
            <h3>{title}</h3>
            <p>{help}</p>
            <pre>{example}</pre>
          </section>
        ))}
        <p>
          A blockquote at the end of a section is its “Like I’m five” version, which is optional. A
          lesson can’t contain HTML, images, or Workshop programs.
        </p>
      </div>
    </Dialog>
  );
}
