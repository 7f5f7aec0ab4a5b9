import { say } from '../../../platform/lib/language.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { Wilayah } from '../../../core/wilayah/wilayah.ts'
import { BOARD_KEEPERS, pickLaporan } from '../laporan.ts'
import { BOARD, type BoardRow } from '../look-board.ts'
import { hrefOfForm } from '../look-rencana.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { Sections } from '../../../core/perkara/sections.tsx'
import type { Actor } from '../../../platform/db/transaction.ts'

/** The board of the nation, a province or one regency. */
export function showBoard(props: {
  actor: Actor
  /** The name is null for the nation. */
  place: { kode: string; nama: string | null }
  /** To choose from, for who sees the nation. */
  provinces: readonly Wilayah[]
  /** The regency that the reader reports for. */
  own: BoardRow | undefined
  /** No national board is on this installation. */
  isAlone: boolean
  sections: readonly Section[]
}): Shown {
  const { actor, place, provinces, own, isAlone, sections } = props
  const title = `${say('noun.papan')}: ${place.nama ?? say('nasional')}`
  const isKeeper = BOARD_KEEPERS.some((peran) => peran === actor.peran)
  const button = (tindakan: string, said: object = {}) => (
    <a class="button" href={hrefOfForm(`papan/${tindakan}`, said)}>
      {say(tindakan)}
    </a>
  )
  const body = (
    <>
      <div class="row">
        <h1>{title}</h1>
        {isKeeper && button('announceKebijakan')}
        {isKeeper && button('takeLaporan')}
        {own && button('recordHambatan', pickLaporan(own.laporan, 'hambatan')[0]?.isi)}
        {own && isAlone && button('reportKebijakan')}
      </div>
      <p class="dim">{say('papan.petunjuk')}</p>
      {own && (
        <p id="kebijakan">
          {isAlone ? say('papan.sendiri') : say('papan.bersama')}{' '}
          <a href={`${BOARD}/laporan.json`}>{say('papan.unduh')}</a>
        </p>
      )}
      {provinces.length > 0 && (
        <form class="row" action={BOARD}>
          <label for="wilayah">{say('papan.provinsi')}</label>
          <div>
            <select name="wilayah" id="wilayah">
              <option value="">{say('nasional')}</option>
              {provinces.map(({ kode, nama }) => (
                <option value={kode} selected={place.kode.startsWith(kode)}>
                  {nama}
                </option>
              ))}
            </select>
          </div>
          <button class="send">{say('tampilkan')}</button>
        </form>
      )}
      <Sections sections={sections} isAlone />
    </>
  )
  return { title, body }
}
