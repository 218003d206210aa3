export function FaultSearchButton() {
  return null;
}
