import { isVillageRegister } from './pihak.ts'

const LOOPBACK_HOSTS: readonly string[] = ['localhost', '127.0.0.1', '[::1]']

/** Does this address open only on the machine itself? */
export function isLoopbackAddress(alamat: string | undefined): boolean {
  return LOOPBACK_HOSTS.includes(URL.parse(alamat ?? '')?.hostname ?? '')
}

/** A village's register that no citizen can open, on a machine that is often off and whose clock nobody watches. */
export function isVillageLaptop(setara: { kode_desa?: string; config: { alamat: string } }): boolean {
  return setara.kode_desa !== undefined && isLoopbackAddress(setara.config.alamat)
}

/** `isVillageLaptop` within an act. */
export function isActOnLaptop(act: { luar: readonly string[]; asal?: { origin: string } }): boolean {
  return isVillageRegister(act) && isLoopbackAddress(act.asal?.origin)
}
