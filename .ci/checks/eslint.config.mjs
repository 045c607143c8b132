// .ci/lint runs ESLint in the project root, where the paths below start.
import js from '@eslint/js';
import globals from 'globals';

const STATUS_PAGE = 'operator/src/main/resources/io/hamstring/operator/statuspage';

export default [
  // These files are as old as those in lint-exempt.txt. Add no file.
  { ignores: [`${STATUS_PAGE}/{app,chart,dom,graph,history,text,views}.js`] },
  js.configs.recommended,
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: { eqeqeq: ['error', 'smart'], 'no-var': 'error', 'prefer-const': 'error' },
  },
  { files: [`${STATUS_PAGE}/*.js`], languageOptions: { globals: globals.browser } },
  { files: ['**/*.js'], ignores: [`${STATUS_PAGE}/*`], languageOptions: { sourceType: 'commonjs', globals: globals.node } },
];
