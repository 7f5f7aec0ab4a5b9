import { Type } from 'typebox'
import { formatPukul } from '../../../platform/lib/words/format.ts'
import {
  assignFamilies,
  type FamilyCounts,
  lookDue,
  lookOwnVisits,
  readFamilyCounts,
  readVillageEffects,
} from '../../../records/individu/public.ts'
import { recordKunjungan } from '../../../benefits/kelayakan/public.ts'
import { bahasaShown, langOf, say, showIn } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { KodeDesa } from '../../../core/perkara/fields.ts'
import type { Choice } from '../../../core/perkara/look.ts'
import { readChoices } from '../forms/choices.ts'
import { hasPart } from '../../../core/perkara/act-roles.ts'
import type { OfficeDeps } from '../frame/office.ts'
import type { Part } from '../parts/part.ts'
import type { Act } from '../../../platform/audit/act.ts'

/** Whom to visit next in a village, and for a field officer also the visits that were given to them. */
export function duePart(deps: OfficeDeps): Part {
  return {
    name: 'giliran',
    mayOpen: ({ actor }) => [assignFamilies, recordKunjungan].some((one) => hasPart(one, actor.peran)),
    takes: { kode_desa: Type.Optional(KodeDesa) },
    async show(act, { kode_desa: asked }) {
      const [mayAssign, isVisitor] = [assignFamilies, recordKunjungan].map((one) =>
        hasPart(one, act.actor.peran),
      )
      const { kode_desa: all = [] } = await readChoices(act, deps, [{ kode_desa: KodeDesa }])
      if (asked !== undefined && !all.some(({ value }) => value === asked))
        throw new Problem('sesi.di_luar_wilayah')
      const counts =
        all.length > 1
          ? await readFamilyCounts(
              act,
              all.map(({ value }) => value),
            )
          : null
      const villages = counts ? await orderByEffect(act, all, counts) : all
      const kode_desa = asked ?? villages[0]?.value
      const assign = {
        href: `/petugas/kunjungan/assignFamilies?kode_desa=${kode_desa}`,
        text: say('assignFamilies'),
      }
      return {
        title: say('giliran'),
        hint: say('giliran.petunjuk'),
        acts: mayAssign && kode_desa !== undefined ? [assign] : [],
        body: villages.length > 1 && (
          <VillageChoice villages={villages} kode_desa={kode_desa} dihitung={counts?.dihitung ?? null} />
        ),
        sections: await showIn('id', async () => [
          ...(isVisitor ? await lookOwnVisits(act) : []),
          ...(kode_desa === undefined ? [] : await lookDue(act, kode_desa)),
        ]),
      }
    },
  }
}

/** The villages that have families in the register, first where a day's visits would change most. On a new register most have none. */
async function orderByEffect(
  act: Act,
  villages: readonly Choice[],
  { byVillage }: FamilyCounts,
): Promise<Choice[]> {
  const sizeOf = ({ value }: Choice): number => byVillage.get(value) ?? 0
  const inhabited = villages.filter((one) => sizeOf(one) > 0)
  const effects = await readVillageEffects(act, new Map(inhabited.map((one) => [one.value, sizeOf(one)])))
  // one without an estimate may need visits, so it stands before those that need none
  const gainOf = ({ value }: Choice): number => effects.get(value)?.gain ?? Number.MIN_VALUE
  return inhabited
    .toSorted((a, b) => gainOf(b) - gainOf(a) || sizeOf(b) - sizeOf(a))
    .map((one) => {
      const sebab = effects.get(one.value)?.reason ?? 'unknown'
      return {
        ...one,
        text: `${one.text}: ${showIn('id', () => say('giliran.desa', { sebab, jumlah: String(sizeOf(one)) }))}`,
      }
    })
}

function VillageChoice({
  villages,
  kode_desa,
  dihitung,
}: {
  villages: readonly Choice[]
  kode_desa: string | undefined
  dihitung: Date | null
}) {
  return (
    <form class="row">
      <label for="kode_desa">{say('kode_desa')}</label>
      <div>
        <select id="kode_desa" name="kode_desa">
          {villages.map(({ value, text }) => (
            <option value={value} selected={value === kode_desa} lang={langOf(text)}>
              {text}
            </option>
          ))}
        </select>
      </div>
      <button class="send">{say('tampilkan')}</button>
      <span class="dim">{say('giliran.urutan')}</span>
      {dihitung && (
        <span class="dim">
          {say('giliran.dihitung', { pukul: formatPukul(bahasaShown(), dihitung, kode_desa) })}
        </span>
      )}
    </form>
  )
}
