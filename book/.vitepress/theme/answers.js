/** Handles a click on the "Open all answers" button of a design. The lab's hints and solution stay as they are. */
export function toggleAnswers({target}) {
  if (target.matches('.all-answers')) {
    const isOpening = target.classList.toggle('opened');
    target.textContent = isOpening ? 'Close all answers' : 'Open all answers';
    for (const summary of document.querySelectorAll('.vp-doc details:not(.reference) > summary')) {
      if (!summary.textContent.startsWith('Hint ')) {
        summary.parentElement.open = isOpening;
      }
    }
  }
}
