/** Looks a moment up in a film. Every list is in the order of time, so no look-up depends on how long the run is. */

export const CLIENT = "client";
export const CONTROLLER = "c1";
/** What stands beside Quorate when both sides are partitions of one cluster. */
export const SECOND_PARTITION = "second-partition";
/** The end of what does not end. */
export const NEVER = 1e9;

/** How long a usual message is seen travelling, in real milliseconds. */
const HOP_MILLIS = 650;
/** No message or call is under way for longer, unless it is never answered. */
const LONGEST_MILLIS = 4_000;

/** How many items of a list lie at or before that point. */
export function countUpTo(list, point, member = "at") {
  let [from, to] = [0, list.length];
  while (from < to) {
    const middle = (from + to) >>> 1;
    [from, to] = list[middle][member] <= point ? [middle + 1, to] : [from, middle];
  }
  return from;
}

/** Undefined before a worker has joined. */
export const sceneAt = (frames, time) => frames[countUpTo(frames, time) - 1]?.scene;

/** The flights or calls that are under way at some time between the two. */
export function during(list, from, to = from) {
  return list.slice(countUpTo(list, from - LONGEST_MILLIS), countUpTo(list, to)).filter((each) => each.until > from);
}

export const seconds = (millis) => `${(millis / 1000).toFixed(3)} s`;

export const nameOf = (id) => (id === CONTROLLER ? "controller" : id);

/**
 * A message takes milliseconds and a time-out seconds, so no one speed shows both. The pace gives each moment a position:
 * the real time after which it is shown, slowly while something happens and quickly in between.
 */
export function paceOf(films, stops) {
  const flights = films.flatMap((film) => film.flights.filter((flight) => !flight.routine));
  const lengths = flights.map(({ at, until }) => until - at).sort((one, other) => one - other);
  const stretch = HOP_MILLIS / Math.min(lengths[lengths.length >> 1] ?? 10, 10);
  const end = Math.max(...films.map((film) => film.end));
  const remarks = films.flatMap((film) => film.remarks).sort((one, other) => one.at - other.at);
  const changes = films.flatMap((film) => Object.values(film.workers).flat().filter((frame, n, all) => frame.scene.copy.value !== all[n - 1]?.scene.copy.value));
  const times = [0, ...flights.map(({ until }) => until), ...[flights, remarks, changes, stops].flat().map(({ at }) => at)];
  const busy = [...Float64Array.from(times).sort()].filter((at) => at <= end);
  let position = 0;
  const marks = [...new Set([...busy, end])].map((at, n, all) => {
    const gap = at - (all[n - 1] ?? 0);
    position += Math.min(gap * stretch, 500 + 35 * Math.sqrt(gap));
    return { at, position };
  });
  const between = (from, to) => (point) => {
    const next = Math.max(1, countUpTo(marks, point, from));
    const [one, other] = [marks[next - 1], marks[next]];
    return other ? one[to] + ((point - one[from]) * (other[to] - one[to])) / (other[from] - one[from]) : one[to];
  };
  return { end, marks, remarks, quietFrom: busy.at(-1), length: position, positionOf: between("at", "position"), timeOf: between("position", "at") };
}
