// @ts-check
// Before `npm pack`. npm bundles what it finds in node_modules, and would silently pack a program without its libraries.
import { install } from './setup.mjs'

// `npm pack` prints its own result on standard output
install(process.stderr)
