export function ChallengePane() {
  return null;
}
