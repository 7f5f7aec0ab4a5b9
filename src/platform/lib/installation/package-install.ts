/** Was the program installed by npm? Then it has neither tests nor benchmarks. */
export const IS_PACKAGE: boolean = import.meta.url.includes('/node_modules/')
