import { useRef } from "react";

interface SelectProps {
  /** The accessible name. Omit it if a `<label>` wraps the drop-down list. */
  readonly name?: string;
  readonly choices: readonly { readonly value: string; readonly label: string }[];
  readonly value: string;
  readonly className?: string | undefined;
  readonly onChange: (value: string) => void;
}

/**
 * A native drop-down list. It gives up focus after the user picks an option with the mouse, so that the page's keyboard
 * shortcuts keep working.
 */
export function Select({ name, choices, value, className, onChange }: SelectProps) {
  const openedByPointer = useRef(false);
  return (
    <select
      aria-label={name}
      className={className}
      value={value}
      onPointerDown={() => (openedByPointer.current = true)}
      onKeyDown={() => (openedByPointer.current = false)}
      onChange={({ target }) => {
        onChange(target.value);
        if (openedByPointer.current) target.blur();
      }}
    >
      {choices.map((choice) => (
        <option key={choice.value} value={choice.value}>
          {choice.label}
        </option>
      ))}
    </select>
  );
}
