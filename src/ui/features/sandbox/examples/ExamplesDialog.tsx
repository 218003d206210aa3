import { useStore } from "zustand";
import { EXAMPLE_GROUPS, exampleDesign } from "../../../../sandbox/content/examples.ts";
import { Dialog } from "../../../components/Dialog.tsx";
import { asWritten, NamesContext } from "../../../components/names-context.ts";
import { progress } from "../../../store/progress.ts";
import { linkToSandbox } from "../../../store/routes.ts";
import { ProgressMark } from "../../home/ProgressMark.tsx";
import { DesignPicture } from "./DesignPicture.tsx";
import { exampleMark } from "./example-progress.ts";
import styles from "./Gallery.module.css";

/** The gallery of example designs. */
export function ExamplesDialog({ onClose }: { readonly onClose: () => void }) {
  const done = useStore(progress.list);
  return (
    <NamesContext value={asWritten}>
      <Dialog title="Examples" from="wide" onClose={onClose}>
        <div className={styles.gallery}>
          <p>
            Each example is a working system with a few ways to break it. Your own design stays
            saved.
          </p>
          {EXAMPLE_GROUPS.map(({ title, examples }) => (
            <section key={title} aria-label={title}>
              <h3>{title}</h3>
              <ul>
                {examples.map((example) => {
                  const mark = exampleMark(done, example);
                  return (
                    <li key={example.id}>
                      <a
                        href={linkToSandbox({ type: "example", id: example.id })}
                        onClick={onClose}
                      >
                        <DesignPicture design={exampleDesign(example)} />
                        <strong>{example.title}</strong>
                        <span>{example.summary}</span>
                        {mark.type !== "new" && (
                          <small>
                            <ProgressMark mark={mark} />
                            {mark.label}
                          </small>
                        )}
                      </a>
                    </li>
                  );
                })}
              </ul>
            </section>
          ))}
        </div>
      </Dialog>
    </NamesContext>
  );
}
