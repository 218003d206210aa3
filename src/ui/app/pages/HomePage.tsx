import { PageHeader } from "../../features/header/PageHeader.tsx";
import { Home } from "../../features/home/Home.tsx";
import { TOUCH, useMedia } from "../../components/use-media.ts";
import { LiveCluster } from "./LiveCluster.tsx";

/** The home page, at `#/`. */
export function HomePage() {
  const narrow = useMedia("(max-width: 760px)");
  const touch = useMedia(TOUCH);
  return (
    <>
      <PageHeader />
      <Home cluster={<LiveCluster narrow={narrow} touch={touch} />} narrow={narrow} touch={touch} />
    </>
  );
}
