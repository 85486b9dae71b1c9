import {onContentUpdated, withBase} from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import {toggleAnswers} from './answers.js';
import Board from './Board.vue';
import {renderDiagrams} from './diagrams.js';
import {keepPlace} from './place.js';
import './style.css';
import './race.css';

/** Redirects a link to a section of a module's page, such as `/week01-cache/#11-a-table`, to the page of exercise 1.1. */
function redirectToExercise(sidebar) {
  const [, module, week, number] = (location.pathname + location.hash).match(/(\/week\d[^/]*\/)(?:index\.html)?#(\d)(\d+)-/) ?? [];
  const target = module && sidebar.flatMap(({items}) => items).flatMap(item => item.items ?? item)
    .find(({link}) => link.startsWith(`${module}week${week}/${week}.${number}-`));
  if (target) {
    location.replace(withBase(target.link));
  }
}

/** Switches to the light theme while a page is printed. */
function printOnWhite() {
  const {classList} = document.documentElement;
  let isDark = false;
  addEventListener('beforeprint', () => {
    isDark = classList.contains('dark');
    classList.remove('dark');
  });
  addEventListener('afterprint', () => classList.toggle('dark', isDark));
}

export default {
  extends: DefaultTheme,
  setup() {
    onContentUpdated(renderDiagrams);
  },
  enhanceApp({app, router, siteData}) {
    app.component('Board', Board);
    if (!import.meta.env.SSR) {
      printOnWhite();
      addEventListener('click', toggleAnswers);
      const arrive = keepPlace();
      router.onAfterRouteChange = () => {
        redirectToExercise(siteData.value.themeConfig.sidebar);
        return arrive();
      };
    }
  },
};
