import { formatAngka, formatTanggal, formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { PublicPlan, PublicYear } from '../../../measures/rencana/find-public.ts'
import { HAMBATAN_NAMES } from '../../../measures/rencana/laporan.ts'
import { FigureTable } from '../../../measures/indikator/pages/charts.tsx'

/** The download has every year. */
const YEARS_SHOWN = 2

/** A regency's need for staff and money beside what it got, and its obstacles: as they are today, whatever the page's month. */
export function KebutuhanSection({ bahasa, plan }: { bahasa: Bahasa; plan: PublicPlan }) {
  const { kebutuhan: words } = wordsIn(bahasa).angka
  const { years, hambatan } = plan
  const shown = years.filter((one, at) => at < YEARS_SHOWN || one.kebutuhan)
  return (
    <section id="kebutuhan">
      <h2>{words.judul}</h2>
      <p class="govuk-body">{shown.length > 0 ? words.pembuka : words.kosong}</p>
      {shown.map((year) => (
        <Year bahasa={bahasa} year={year} />
      ))}
      {hambatan ? (
        <FigureTable
          caption={fill(words.hambatanJudul, { tanggal: formatTanggalOf(bahasa, hambatan.per) })}
          head={[words.hal, words.keadaan]}
          rows={HAMBATAN_NAMES.map((name) => [words.hambatan[name], words.tingkat[hambatan.levels[name]]])}
        />
      ) : (
        <p class="govuk-body">{words.tanpaHambatan}</p>
      )}
    </section>
  )
}

function Year({ bahasa, year }: { bahasa: Bahasa; year: PublicYear }) {
  const { kebutuhan: words, sedikit } = wordsIn(bahasa).angka
  const { tahun, kebutuhan, pagu, realisasi, tim_ada } = year
  const rupiah = (value: number) => `Rp${formatAngka(bahasa, value)}`
  const sayTeam = () => {
    if (!tim_ada) return words.belumLapor
    if (tim_ada.keadaan === 'di_bawah') return sedikit
    const { keadaan, jumlah } = tim_ada
    return keadaan === 'ada' ? formatAngka(bahasa, jumlah) : fill(words.palingSedikit, { jumlah })
  }
  const worst = kebutuhan?.terberat
  return (
    <>
      <FigureTable
        caption={fill(words.tahun, { tahun: String(tahun) })}
        head={[words.hal, words.jumlah]}
        rows={[
          [words.anggaranPerlu, kebutuhan ? rupiah(kebutuhan.rupiah) : words.belumTahu],
          [words.anggaranAda, pagu === null ? words.belumLapor : rupiah(pagu)],
          [words.terpakai, realisasi === null ? words.belumLapor : rupiah(realisasi)],
          [words.timPerlu, kebutuhan ? formatAngka(bahasa, kebutuhan.tim) : words.belumTahu],
          [words.timAda, sayTeam()],
        ]}
      />
      {worst && (
        <p class="govuk-body">
          <strong>
            {fill(words.medan, { desa: worst.desa, tim: worst.tim, rupiah: rupiah(worst.rupiah) })}
          </strong>
        </p>
      )}
      {kebutuhan && (
        <p class="redup">{fill(words.dihitung, { tanggal: formatTanggal(bahasa, kebutuhan.dihitung) })}</p>
      )}
    </>
  )
}

/** The same for every regency in a place, for a spreadsheet or a program. */
export function KebutuhanFiles({ bahasa, place }: { bahasa: Bahasa; place: string }) {
  const { angka } = wordsIn(bahasa)
  return (
    <p class="govuk-body">
      {`${angka.kebutuhan.judul}: `}
      {(['csv', 'xlsx', 'json'] as const).map((jenis) => (
        <>
          <a class="govuk-link tautan-besar" href={`/angka/kebutuhan/${place}/${jenis}`}>
            {angka.berkas[jenis]}
          </a>{' '}
        </>
      ))}
    </p>
  )
}
