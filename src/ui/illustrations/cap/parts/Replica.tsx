import type { Copy } from "../../../../protocols/replicated-store/pictures.ts";
import { Chip, Explained, hueOf, Machine, Mark, Text, useEnvironment } from "../../kit/index.ts";
import { Note, Thing } from "./Things.tsx";

interface ReplicaProps {
  readonly copy: Copy;
  readonly isWide: boolean;
  readonly isHidden: boolean;
  readonly hasVersion: boolean;
  /** Whether the version also names the replica that took the write, which breaks a tie. */
  readonly hasWriter?: boolean;
  /** Whether the replica refuses requests on purpose, as in CP mode, rather than because it has failed. */
  readonly isCareful?: boolean;
}

/** Draws a replica with its values, and under a single value either its version or its role. */
export function Replica({
  copy: { id, values, version, by },
  isWide,
  isHidden,
  hasVersion,
  hasWriter,
  isCareful,
}: ReplicaProps) {
  const { nodeOf } = useEnvironment();
  const view = nodeOf(id)?.view;
  const isRefusing = view?.severity === "bad";
  const refusalHue = isCareful ? "warning" : "bad";
  const hasNote = hasVersion || isRefusing || view?.role === "primary";
  const lines = values.length + (hasNote && isWide && values.length === 1 ? 1 : 0);
  const yOf = (line: number): number => (line - (lines - 1) / 2) * 24 - 1;
  return (
    <Machine
      id={id}
      kind="database"
      width={isWide ? 98 : 78}
      height={isWide ? 82 : 58}
      isInRow
      // A crash looks like silence to the replica that is deciding.
      {...(isHidden && { isDown: false })}
      isLeader={view?.role === "primary"}
      hue={isRefusing && !isHidden ? refusalHue : undefined}
    >
      {isHidden ? (
        <Mark kind="unknown" size={24} />
      ) : !isWide && values.length > 1 ? (
        values
          .slice(0, 2)
          .map((value, i) => <Thing key={value} value={value} x={32 * i - 16} y={-1} size={26} />)
      ) : !isWide && hasVersion && values[0] ? (
        <Chip
          y={-1}
          text={`${values[0]} v${version}`}
          hue={hueOf(values[0])}
          look="solid"
          size={13}
        />
      ) : (
        <>
          {values.slice(0, 2).map((value, i) => (
            <Note
              key={value}
              value={value}
              y={yOf(i)}
              size={isWide && values.length === 1 ? 15 : 13}
            />
          ))}
          {values.length === 0 && <Text text="empty" hue="gray" size={13} />}
          {lines > values.length &&
            (hasVersion && !isRefusing ? (
              <Explained
                as={
                  hasWriter
                    ? "Version: its number, and the replica that took the write"
                    : "Version (v): a newer write has a higher number"
                }
              >
                <Text
                  y={yOf(1)}
                  text={hasWriter ? `v${version} from ${by}` : `v${version}`}
                  size={13}
                />
              </Explained>
            ) : (
              <Text
                y={yOf(1)}
                text={isRefusing ? "refusing" : "primary"}
                hue={isRefusing ? refusalHue : "orange"}
              />
            ))}
        </>
      )}
    </Machine>
  );
}
