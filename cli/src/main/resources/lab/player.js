/**
 * The run that is shown, and the moment of it. The page decides nothing: a click goes into the link, and the lab runs the whole
 * link again. As runs repeat exactly, only what follows the click changes.
 */

import { simplified } from "./detail.js";
import { countUpTo, paceOf } from "./film.js";

/** A stop comes this much before the clicks of its millisecond. */
const INSTANT = 1e-6;
/** More of a run is asked for when so little is left. */
const RESERVE_MILLIS = 8_000;
/** A tab that was hidden goes on where it was. */
const LONGEST_FRAME_MILLIS = 100;
/** Browsers limit how often a page may change its URL. */
const URL_PAUSE_MILLIS = 400;

export const calm = matchMedia("(prefers-reduced-motion: reduce)");

/** In an export, the responses of the server are part of the page. */
const exported = JSON.parse(document.getElementById("responses")?.textContent ?? "null");

export async function ask(path) {
  if (exported) {
    const [name, query] = path.split("?");
    const body = exported[query ? `lesson=${new URLSearchParams(query).get("lesson")}` : name];
    if (body === undefined) {
      throw new Error("This copy of the lab plays only its lessons. Open other links with “quorate lab”.");
    }
    return new Response(body);
  }
  const response = await fetch(path).catch(() => {
    throw new Error("The lab is not responding. Restart it with “quorate lab”; this run is saved in the URL.");
  });
  if (!response.ok) {
    throw new Error(await response.text());
  }
  return response;
}

const momentOf = (stop) => Math.max(0, stop.at - INSTANT);

const textOf = (link) => link.toString().replaceAll("%2C", ",");

/** A lesson opens at its first stop, a failure of the simulation at its end, any other run at its beginning. */
const startOf = (link, { stops, films }) => (link.has("simulate") ? films.at(-1).end : link.has("lesson") ? momentOf(stops[0]) : 0);

export class Player {
  link = new URLSearchParams();
  run = null;
  pace = null;
  time = 0;
  /** The furthest moment that was shown; the time line gives away nothing after it. */
  seen = 0;
  playing = true;
  /** Virtual time per real time; 0 to follow the pace. */
  speed = 0;
  /** Whether time stands still for a menu. */
  held = false;
  /** An action that would end the lesson, while the user is asked to confirm it. */
  leaving = null;
  notice = "";
  /** How many changes of the link wait for their run. */
  pending = 0;
  onChange = () => {};
  #queue = Promise.resolve();
  #frame = 0;
  #lastFrame = null;
  #urlTimer = 0;

  constructor(about) {
    this.about = about;
  }

  get lesson() {
    return this.about.lessons.find(({ name }) => name === this.link.get("lesson"));
  }

  /** Whether it shows a run of `quorate simulate`, which takes no clicks. */
  get replays() {
    return this.link.has("simulate");
  }

  /** Whether the run can be changed. */
  get takesClicks() {
    return !this.replays && !exported;
  }

  /** The stop at which it waits. */
  get stop() {
    return this.run.stops.find((stop) => momentOf(stop) === this.time);
  }

  /** Whether nothing more will happen without a click. */
  get rests() {
    return this.time >= (this.speed === 0 && !this.replays ? this.pace.quietFrom : this.pace.end);
  }

  get moves() {
    return this.run !== null && this.playing && !this.held && !this.leaving && this.pending === 0 && !this.stop && !this.rests;
  }

  /** The clicks up to now. */
  get clicks() {
    return this.run.clicks.filter((click) => parseInt(click, 10) <= this.time);
  }

  /** The URL that opens the run at its start. */
  get startUrl() {
    return `${location.href.split("#")[0]}#${textOf(this.link)}`;
  }

  /** The URL that opens the run at this moment. A step has the same number in every build, but not the same time. */
  get url() {
    const moment = this.stop ? `step=${this.run.stops.indexOf(this.stop) + 1}` : `at=${this.time}`;
    return this.time === startOf(this.link, this.run) ? this.startUrl : `${this.startUrl}&${moment}`;
  }

  set(changes) {
    Object.assign(this, changes);
    this.seen = Math.max(this.seen, this.time);
    if (this.moves) {
      this.#frame ||= requestAnimationFrame((now) => this.#advance(now));
    } else {
      this.#lastFrame = null;
      this.#updateUrl();
    }
    this.onChange();
  }

  open(text) {
    const link = new URLSearchParams(text || `lesson=${this.about.lessons[0].name}`);
    const [step, at] = [link.get("step"), parseFloat(link.get("at"))];
    link.delete("step");
    link.delete("at");
    this.#load(() => link, (run, pace) => {
      const stop = run.stops[step - 1];
      const time = stop ? momentOf(stop) : at >= 0 ? Math.min(at, pace.end) : startOf(link, run);
      return { time, seen: 0, playing: !link.has("simulate") && !(at >= 0) };
    });
  }

  /** Does something now. What the run had in store after this moment is dropped. */
  click(...actions) {
    const at = () => Math.ceil(this.time);
    const stops = () => (this.lesson ? [] : this.run.stops.filter((stop) => momentOf(stop) <= this.time));
    this.depart(() => this.#load(() => this.#own([...this.clicks, ...actions.map((action) => `${at()}.${action}`)], stops()), () => ({ time: at(), seen: 0 })));
  }

  /** Runs an action that starts a run of the user's own. Before the end of a lesson, that needs a confirmation. */
  depart(action) {
    if (this.lesson && this.time < momentOf(this.run.stops.at(-1))) {
      this.set({ leaving: action });
    } else {
      action();
    }
  }

  addStop(text) {
    const stop = { at: Math.floor(this.time) + 1, text };
    this.depart(() => this.#load(() => this.#own(this.run.clicks, [...(this.lesson ? [] : this.run.stops), stop]), () => ({ time: momentOf(stop) })));
  }

  /** The same clicks with another seed, other rules or another partition. */
  vary(name, value) {
    this.#load(() => {
      const link = this.lesson && name === "beside" ? this.#own(this.run.clicks, []) : new URLSearchParams(this.link);
      link.set(name, value);
      return link;
    }, ({ stops }) => (this.lesson && name === "seed" ? { time: momentOf(stops[0]), seen: 0 } : {}));
  }

  play() {
    this.set({ playing: true, time: this.stop ? Math.max(this.stop.at, INSTANT) : this.time });
  }

  seek(time) {
    this.set({ playing: false, time: Math.min(Math.max(time, 0), this.pace.end) });
  }

  /** Goes to the next or the previous sentence. */
  step(forward) {
    const { remarks } = this.pace;
    const next = forward ? remarks[countUpTo(remarks, this.time)] : remarks[countUpTo(remarks, this.time - INSTANT) - 1];
    this.seek(forward ? Math.min(next?.at ?? this.pace.end, this.#nextStop()) : (next?.at ?? 0));
  }

  skip() {
    this.set({ time: this.#nextStop() });
  }

  /** Keeps the moment in the address bar and the history. */
  #updateUrl() {
    if (this.run && !this.moves && this.pending === 0 && !this.#urlTimer && this.url !== location.href) {
      history.replaceState(null, "", this.url);
      this.#urlTimer = setTimeout(() => {
        this.#urlTimer = 0;
        this.#updateUrl();
      }, URL_PAUSE_MILLIS);
    }
  }

  #nextStop() {
    return this.run.stops.map(momentOf).find((at) => at > this.time) ?? this.pace.end;
  }

  #advance(now) {
    const passed = Math.min(now - (this.#lastFrame ?? now), LONGEST_FRAME_MILLIS);
    this.#frame = 0;
    if (!this.moves) {
      return;
    }
    this.#lastFrame = now;
    const { pace, time, speed } = this;
    const wanted = speed ? time + passed * speed : pace.timeOf(pace.positionOf(time) + passed);
    this.set({ time: Math.min(Math.max(wanted, time), this.#nextStop()) });
    const until = Math.min(this.about.longest, Math.round(2 * pace.end));
    if (this.takesClicks && pace.end - time < RESERVE_MILLIS && until > Number(this.link.get("until"))) {
      this.vary("until", until);
    }
  }

  #own(clicks, stops) {
    const link = new URLSearchParams({ build: this.about.build, seed: this.run.seed, beside: this.run.beside, clicks: clicks.join() });
    stops.forEach(({ at, text }) => link.append("stop", `${at}.${text}`));
    return link;
  }

  /** Changes are made one after the other, each on the run that the one before has left. */
  #load(linkOf, changesOf) {
    this.set({ pending: this.pending + 1 });
    this.#queue = this.#queue.then(async () => {
      try {
        const link = linkOf();
        const build = link.get("build") ?? this.about.build;
        const notice = build === this.about.build || link.has("lesson") ? "" :
          `This link is from build ${build}, but this lab is build ${this.about.build}. The same seed may produce a different run.`;
        link.set("build", build);
        const run = simplified(await (await ask(`/lab/api/run?${textOf(link)}`)).json());
        const pace = paceOf(run.films, run.stops);
        this.set({ link, run, pace, notice, ...changesOf(run, pace), pending: this.pending - 1 });
        if (this.pending === 0) {
          history.replaceState(null, "", this.url);
        }
      } catch (failure) {
        this.set({ notice: failure.message, playing: false, pending: this.pending - 1 });
      }
    });
  }
}
