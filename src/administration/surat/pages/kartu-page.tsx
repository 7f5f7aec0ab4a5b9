import type { VNode } from 'preact'
import { langOf, say } from '../../../platform/lib/language.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { sayHamlet } from '../../../measures/bnba/words.ts'
import { formatDay } from '../../../core/periode/clock.ts'
import type { CardFamily } from '../kartu/card-families.ts'
import { KARTU_PAGE, KARTU_PDF } from '../kartu/kartu-address.ts'
import { MOST_CARDS } from '../kartu/print-kartu.ts'

interface Props {
  villages: readonly { kode: string; nama: string }[]
  /** Null until one of several is chosen. */
  kode_desa: string | null
  all: readonly CardFamily[]
  /** Those of the hamlet that was opened. */
  named: readonly CardFamily[]
  now: Date
}

/** How many households of each hamlet have no card; for one hamlet, who they are. */
export function KartuPage(props: Props): VNode {
  const { villages, kode_desa, all, named } = props
  return (
    <>
      <h1>{say('menu.kartu')}</h1>
      <p>{say('kartu.pembuka')}</p>
      {villages.length > 1 && <VillageChoice {...props} />}
      {kode_desa !== null && all.length === 0 && <p>{say('kartu.kosong')}</p>}
      {named.length > 0 ? <Names {...props} /> : all.length > 0 && <Hamlets {...props} />}
      <p class="dim">{say('kartu.berakhir')}</p>
    </>
  )
}

function VillageChoice({ villages, kode_desa }: Props): VNode {
  return (
    <form method="get" action={KARTU_PAGE} class="row">
      <label for="kode_desa">{say('kolom.desa')}</label>
      <select id="kode_desa" name="kode_desa" lang="id">
        {villages.map(({ kode, nama }) => (
          <option value={kode} selected={kode === kode_desa}>
            {nama}
          </option>
        ))}
      </select>
      <button class="plain">{say('kartu.tampilkan')}</button>
    </form>
  )
}

function Hamlets({ all, kode_desa, now }: Props): VNode {
  const rows = [...Map.groupBy(all, (one) => one.tempat)].map(([tempat, own]) => {
    const [first] = own.filter(({ kartu }) => kartu === null)
    const jumlah = own.filter(({ kartu }) => kartu === null).length
    const name = formatTempat(own[0])
    return [
      <a
        href={`${KARTU_PAGE}?${new URLSearchParams({ kode_desa: kode_desa ?? '', tempat })}`}
        lang={langOf(name)}
      >
        {name}
      </a>,
      String(own.length),
      first ? (
        <Order
          of={first}
          untuk="baru"
          now={now}
          text={say('kartu.cetak', { jumlah: Math.min(jumlah, MOST_CARDS) })}
        />
      ) : (
        say('kartu.lengkap')
      ),
    ]
  })
  return <Table columns={[say('kolom.tempat'), say('batch.keluarga'), say('kartu.kolom')]} rows={rows} />
}

function Names({ named, kode_desa, now }: Props): VNode {
  const [first] = named
  const title = formatTempat(first)
  const rows = named.map((one) => [
    <span lang="id">{[one.nama, one.alamat].filter(Boolean).join(', ')}</span>,
    one.kartu ? formatDay(one.kartu.created_at) : say('belum_ada'),
    <Order of={one} untuk={one.family} now={now} text={say(one.kartu ? 'kartu.ganti' : 'kartu.satu')} />,
  ])
  return (
    <>
      <a href={`${KARTU_PAGE}?kode_desa=${kode_desa}`}>{say('kartu.semua')}</a>
      <h2 lang={langOf(title)}>{title}</h2>
      <Table columns={[say('batch.keluarga'), say('kartu.dicetak'), say('kartu.kolom')]} rows={rows} />
      {first && (
        <details class="folded">
          <summary>{say('kartu.hilang')}</summary>
          <p>{say('kartu.hilang_kata')}</p>
          <Order
            of={first}
            untuk="semua"
            now={now}
            text={say('kartu.ganti_semua', { jumlah: Math.min(named.length, MOST_CARDS) })}
          />
        </details>
      )}
    </>
  )
}

function formatTempat(one: CardFamily | undefined): string {
  const { dusun = '', rw = '' } = one?.place ?? {}
  if (dusun !== '') return sayHamlet(dusun)
  return rw === '' ? say('kartu.tanpa_dusun') : `RW ${rw}`
}

function Table(props: { columns: readonly string[]; rows: readonly (VNode | string)[][] }): VNode {
  return (
    <table class="card">
      <thead>
        <tr>
          {props.columns.map((name) => (
            <th scope="col">{name}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {props.rows.map((row) => (
          <tr>
            {row.map((cell) => (
              <td>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** A button that makes cards in the hamlet of this household. Pressed again, it gives the same cards. */
function Order(props: { of: CardFamily; untuk: string; text: string; now: Date }): VNode {
  const { of, untuk, text, now } = props
  const fields = { peristiwa_id: uuid7(now), kode_desa: of.kode_desa, tempat: of.tempat, untuk }
  return (
    <form method="post" action={KARTU_PDF}>
      {Object.entries(fields).map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <button class="plain">{text}</button>
    </form>
  )
}
