/** What a lesson says and asks at its stops, or what there is to try without one. */

import { html, useLayoutEffect, useRef, useState } from "/ui/vendor/htm-preact-standalone.js";
import { countUpTo } from "./film.js";

const REPLAY = "This is one partition at the end of a “quorate simulate” run. Step back or drag the timeline to see how it got there.";
const INVITATION = "Click a worker, a link or the client. Each action applies to both sides. Try this: kill w1, write, start w1 again, and press “Read all”.";

export function Guide({ player }) {
  const [guesses, setGuesses] = useState({});
  const words = useRef(null);
  const { stops } = player.run;
  const place = player.stop ? stops.indexOf(player.stop) : countUpTo(stops, player.time) - 1;
  const stop = stops[Math.max(place, player.lesson ? 0 : -1)];
  const { lessons } = player.about;
  const next = lessons[lessons.indexOf(player.lesson) + 1];
  // The button that had the focus is gone; from here the tab key leads to the next ones.
  useLayoutEffect(() => {
    if (place in guesses && document.activeElement === document.body) {
      words.current.focus({ preventScroll: true });
    }
  }, [player.stop]);
  const choose = (choice) => {
    setGuesses({ ...guesses, [place]: choice });
    player.play();
  };
  const isLast = stop?.choices.length === 0;
  const isPlayingOn = player.lesson && !player.stop && !isLast && place >= 0;
  const chosen = stop?.choices[guesses[place]];
  const textOf = ({ text }) => (player.takesClicks ? text : text.replace(/ Your turn.*/, ""));
  return html`<section class="card guide ${player.stop ? "waits" : ""}" aria-label="Guide">
    <p role="status" tabindex="-1" ref=${words}>
      ${stop && html`<span class="progress numbers">${stops.indexOf(stop) + 1}/${stops.length}</span> `}
      ${isPlayingOn ? `${chosen ? `You chose “${chosen}”. ` : ""}Watch what happens.` : html`
        <${Outcome} question=${stops[place - 1]} guess=${guesses[place - 1]} />
        ${stop ? textOf(stop) : player.replays ? REPLAY : INVITATION}`}
    </p>
    <div class="choices">
      ${player.stop?.choices.map((choice, n) => html`<button key=${place + choice} class="primary" onClick=${() => choose(n)}>${choice}</button>`)}
      ${isLast && next && html`<a class="next" href="#lesson=${next.name}">Next: ${next.title}</a>`}
      ${!player.stop && stops[place + 1] && html`<button onClick=${() => player.skip()}>Skip ahead</button>`}
    </div>
  </section>`;
}

function Outcome({ question, guess }) {
  if (guess === undefined || !(question?.right >= 0)) {
    return null;
  }
  return guess === question.right ? html`<b class="right">Correct. </b>` : html`<b class="wrong">The answer is “${question.choices[question.right]}”. </b>`;
}
