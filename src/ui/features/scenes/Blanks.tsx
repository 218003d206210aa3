import { Fragment, useEffect, useRef, useState } from "react";
import type { Decision } from "../../../lessons/catalog/lesson-scenes.ts";
import { fills, numbersIn, textAround } from "../../../worker/messages/blanks.ts";
import styles from "./RolePlay.module.css";
import bar from "./SceneCaption.module.css";
import { useLessonPlayer } from "./use-lesson-player.ts";

interface BlanksProps {
  readonly choices: Decision["choices"];
  /** The indexes of the wrong choices that the learner has already made. */
  readonly tried: readonly number[];
}

/** Lets the learner type a decision's numbers. An answer that is one of the choices plays out as that choice. */
export function Blanks({ choices, tried }: BlanksProps) {
  const player = useLessonPlayer();
  const around = textAround(choices.find(({ right }) => right)!.text);
  const [entries, setEntries] = useState(() => around.slice(1).map(() => ""));
  const [isWrong, setWrong] = useState(false);
  const takesDigits = choices.every(({ text }) =>
    numbersIn(text).every(({ length }) => length === 1),
  );
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    // On a phone, the keyboard would cover the picture before the learner has seen it.
    if (matchMedia("(hover: hover)").matches)
      form.current?.querySelector("input")?.focus({ preventScroll: true });
  }, []);
  const submit = (): void => {
    const fields = [...form.current!.querySelectorAll("input")];
    const empty = fields.find(({ value }) => value.trim() === "");
    if (empty) return empty.focus();
    const choice = choices.findIndex(({ text }) => fills(text, entries));
    if (choice >= 0 && !tried.includes(choice)) void player.role!.choose(choice);
    else setWrong(true);
  };
  return (
    <form
      ref={form}
      className={styles.blanks}
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <span>
        {entries.map((entry, i) => (
          <Fragment key={i}>
            {around[i]}
            <input
              inputMode="decimal"
              autoComplete="off"
              maxLength={8}
              placeholder="?"
              aria-label={
                entries.length > 1 ? `Number ${i + 1} of ${entries.length}` : "Your answer"
              }
              aria-invalid={isWrong}
              value={entry}
              style={{ width: `${Math.max(2, entry.length) + 1.5}ch` }}
              onChange={({ target }) => {
                const next = form.current!.querySelectorAll("input")[i + 1];
                // The commas and spaces that people type between digits don't belong in a blank.
                const value = takesDigits ? target.value.replaceAll(/\D/g, "") : target.value;
                if (takesDigits && value.length === 1) {
                  next?.focus();
                  next?.select();
                }
                setEntries(entries.with(i, value));
                setWrong(false);
                player.role!.dismissReply();
              }}
            />
          </Fragment>
        ))}
        {around.at(-1)}
        {isWrong && <small role="alert">Not quite. Try again.</small>}
      </span>
      <div className={bar.steps}>
        <button type="submit" className={bar.next}>
          Check
        </button>
        <button type="button" className={bar.back} onClick={() => player.role!.showChoices()}>
          Show choices
        </button>
      </div>
    </form>
  );
}
