import { resolve } from 'node:path'

/** SETARA_DATA: the folder for everything that an installation stores. */
export function dataFolder(env: Readonly<Record<string, string | undefined>>): string {
  return resolve(env['SETARA_DATA']?.trim() || '.setara')
}
