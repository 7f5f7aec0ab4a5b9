import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { asTypedHere } from '../../platform/lib/package-install.ts'

/** Docker and Podman put one of these into each container, also into those that have nothing to do with deploy/. */
const CONTAINER_SIGNS = ['/.dockerenv', '/run/.containerenv']
/** SETARA_DATA in deploy/Containerfile. */
const CONTAINER_HOME = '/data'

/**
 * A command of the program as the operator has to type it: with the folder of the register if it is not the usual one,
 * with `sudo` if this command needed it, and from outside the container (docs/operasi/kontainer.md).
 */
export function writeCommand(command: string, home: string): string {
  if (home === CONTAINER_HOME && CONTAINER_SIGNS.some((path) => existsSync(path)))
    return command.startsWith('server')
      ? 'docker compose up -d'
      : `docker compose exec situs node bin/setara.mjs ${command}`
  const sudo = process.env['SUDO_USER'] === undefined ? '' : 'sudo '
  const place = home === resolve('.setara') ? '' : `SETARA_DATA=${home} `
  return asTypedHere(`${sudo}${place}npm run setara -- ${command}`)
}
