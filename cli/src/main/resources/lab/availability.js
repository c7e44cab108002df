/** Whether a store could serve a call at some moment, judging by its workers and links. */

import { sceneAt } from "./film.js";

/**
 * @param {{ workers: Record<string, unknown[]>, cluster: unknown[] }} film
 * @param {number} time
 * @returns {[tone: string, title: string, reason: string]}
 */
export function availabilityAt(film, time) {
  /** @type {{ term: number, members: string[], cut: string[], up: boolean, stuck: string }} */
  const { term, members, cut, up: hasController, stuck } = sceneAt(film.cluster, time);
  const running = Object.entries(film.workers)
    .map(([id, frames]) => ({ id, ...sceneAt(frames, time) }))
    .filter(({ id, state }) => state === "up" && members.includes(id));
  const quorum = (members.length >> 1) + 1;
  const reachableFrom = (/** @type {string} */ one) => running.filter(({ id }) => !cut.includes(`${one}>${id}`) && !cut.includes(`${id}>${one}`));
  const acceptsWrites = (/** @type {{ diskFull: boolean }[]} */ group) => group.filter(({ diskFull }) => !diskFull).length >= quorum;
  if (running.length === 0) {
    return ["warn", "Unavailable:", "no replica is up"];
  }
  // The prototype has no terms. Any of its replicas serves reads.
  if (term === 0) {
    return running.some(({ id }) => acceptsWrites(reachableFrom(id))) ? ["good", "Available", ""] : ["warn", "Reads only:", "no quorum"];
  }
  const leaders = running.filter(({ copy }) => copy.role === "leader");
  const leader = leaders.find(({ id, copy }) => reachableFrom(id).filter((each) => each.copy.term === copy.term).length >= quorum);
  if (leader?.copy.locked) {
    return ["warn", "Calls wait:", "the key is locked"];
  }
  if (leader) {
    return leader.diskFull ? ["warn", "Reads only:", "disk full"] : ["good", "Available", ""];
  }
  if (leaders.some(({ copy }) => copy.leaseUntil > time)) {
    return ["warn", "Reads only:", "no quorum"];
  }
  const reason = leaders.length > 0 ? "no quorum" : !hasController ? "no leader or controller" : stuck ? "too few replicas" : "no leader";
  return ["warn", "Unavailable:", reason];
}
