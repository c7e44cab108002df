/** Keeps data up to date while the page is visible, and says when it is not. */

import { html, useEffect, useState } from "./vendor/htm-preact-standalone.js";
import { ask, isRefusal, roundTripMillis } from "./api.js";
import { clockTime } from "./format.js";
import { Failure, span } from "./parts.js";

/** A paced poll pauses this many times as long as the cluster needs for it, so that an expensive view stays cheap. */
const PAUSE_FACTOR = 200;
const MAX_PAUSE_MILLIS = 60_000;

/** The page mentions a longer pause. */
const NOTICEABLE_MILLIS = 10_000;

/** The statuses that a repeated request is likely to get too. */
const LASTING = [400, 403, 414];

/** @typedef {import("./api.js").Problem} Problem */

/**
 * @template T
 * @typedef {{ value?: T, loadedMillis?: number, pacedMillis?: number, problem?: Problem, refresh: () => void,
 *   isRefreshing: boolean }} Polled
 */

/**
 * @template T
 * @param {() => Promise<T>} load
 * @param {number} minPauseMillis
 * @param {unknown[]} [inputs] if one changes, the value is discarded and loaded again
 * @param {boolean} [isPaced] whether the cost depends on the data
 * @returns {Polled<T>} after a failure, the last value together with the problem
 */
export function usePoll(load, minPauseMillis, inputs = [], isPaced = false) {
  const identity = JSON.stringify(inputs);
  const [state, setState] = useState({});
  const [refreshes, setRefreshes] = useState(0);
  useEffect(() => {
    let timer = 0;
    let stopped = false;
    let loading = false;
    let fastestMillis = Infinity;
    /** @param {object} changes */
    const update = (changes) =>
      stopped || setState((/** @type {{ identity?: string }} */ before) => ({ ...(before.identity === identity && before), identity, refreshes, ...changes }));
    const poll = async () => {
      if (loading || stopped || document.hidden) {
        return;
      }
      clearTimeout(timer);
      loading = true;
      const started = performance.now();
      let pauseMillis;
      try {
        const value = await load();
        // One slow load says little: it may have met a failover, or code that was not compiled yet.
        const isFirst = fastestMillis === Infinity;
        fastestMillis = Math.min(fastestMillis, performance.now() - started);
        const pacedMillis = isPaced && !isFirst ? Math.min(MAX_PAUSE_MILLIS, PAUSE_FACTOR * (fastestMillis - roundTripMillis)) : 0;
        pauseMillis = Math.max(minPauseMillis, pacedMillis);
        update({ value, loadedMillis: Date.now(), pacedMillis, problem: undefined });
      } catch (failure) {
        const problem = /** @type {Problem} */ (failure);
        update(isRefusal(problem) ? { problem, value: undefined } : { problem });
        pauseMillis = LASTING.includes(problem.status) ? MAX_PAUSE_MILLIS : minPauseMillis;
      }
      loading = false;
      timer = setTimeout(poll, pauseMillis);
    };
    document.addEventListener("visibilitychange", poll);
    poll();
    return () => {
      stopped = true;
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", poll);
    };
  }, [identity, refreshes]);
  const refresh = () => setRefreshes((/** @type {number} */ count) => count + 1);
  return { ...(state.identity === identity && state), refresh, isRefreshing: state.refreshes !== refreshes };
}

/**
 * @param {string} path
 * @returns {Promise<any>}
 */
export async function getJson(path) {
  return (await ask(path)).json();
}

/**
 * Says that polled data is missing or stale, and why.
 *
 * @param {{ polled: Polled<unknown> }} properties
 */
export function PollStatus({ polled: { value, loadedMillis, pacedMillis = 0, problem, refresh } }) {
  if (value === undefined) {
    return problem ? html`<${Failure} problem=${problem} />` : html`<p class="empty">Loading…</p>`;
  }
  if (!problem && pacedMillis > NOTICEABLE_MILLIS) {
    return html`<p class="hint">Refreshes every ${span(pacedMillis)}. <button type="button" class="quiet" onClick=${refresh}>Refresh now</button></p>`;
  }
  return problem && html`<p class="notice warn" role="status">
    <b>Stale: as of ${clockTime(loadedMillis ?? 0)}.</b> ${problem.message || problem.title}
  </p>`;
}
