import { CASE_RECIPES } from './prepare-case.ts'
import { FAMILY_RECIPES } from './prepare-family.ts'
import { HAND_OVER_RECIPES } from './prepare-hand-over.ts'
import { ROUND_RECIPES } from './prepare-round.ts'

/** What an exercise may need. */
export const RECIPES = { ...CASE_RECIPES, ...FAMILY_RECIPES, ...HAND_OVER_RECIPES, ...ROUND_RECIPES }
export type Bahan = keyof typeof RECIPES
