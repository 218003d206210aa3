import { asWritten, NamesContext } from "../../components/names-context.ts";

/** Writes a legend's entry with its name in bold. The entry already has its display names. */
export function EntryText({ entry }: { readonly entry: string }) {
  const end = entry.indexOf(": ") + 1;
  return (
    <NamesContext value={asWritten}>
      <span>
        <b>{entry.slice(0, end)}</b>
        {entry.slice(end)}
      </span>
    </NamesContext>
  );
}
