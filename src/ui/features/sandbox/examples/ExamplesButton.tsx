export function ExamplesButton() {
  return null;
}
