import { BlockList, isIP } from 'node:net'

/** Plain HTTP is enough on the same machine, where nobody listens in between. */
const THIS_MACHINE: readonly string[] = ['127.0.0.1', '[::1]']

/** Addresses inside a machine or a network. A partner's name must not lead there. */
const INNER = new BlockList()
for (const [net, prefix] of [
  ...([
    ['0.0.0.0', 8],
    ['10.0.0.0', 8],
    ['100.64.0.0', 10],
    ['127.0.0.0', 8],
    ['169.254.0.0', 16],
  ] as const),
  ...([
    ['172.16.0.0', 12],
    ['192.0.0.0', 24],
    ['192.168.0.0', 16],
    ['198.18.0.0', 15],
    ['224.0.0.0', 3],
  ] as const),
] as const)
  INNER.addSubnet(net, prefix, 'ipv4')
/** Global unicast; everything else of IPv6 is local or special. */
const OUTER_V6 = new BlockList()
OUTER_V6.addSubnet('2000::', 3, 'ipv6')

/** The beginning of addresses to which we may send a partner's answers, as two officers allowed it. Null when it is none. */
export function readAddress(text: string): string | null {
  const url = readUrl(text)
  return url && url.search === '' ? url.href : null
}

/** Does an address that a partner wrote into a message begin with one of those that are allowed? */
export function isAllowed(text: string, alamat_balik: readonly string[]): boolean {
  const url = readUrl(text)
  return (
    url !== null && alamat_balik.some((start) => url.href === start || url.href.startsWith(withSlash(start)))
  )
}

function readUrl(text: string): URL | null {
  if (!URL.canParse(text)) return null
  const url = new URL(text)
  const isSafe =
    url.protocol === 'https:' || (url.protocol === 'http:' && THIS_MACHINE.includes(url.hostname))
  return isSafe && url.username === '' && url.password === '' && url.hash === '' ? url : null
}

function withSlash(start: string): string {
  return start.endsWith('/') ? start : `${start}/`
}

/**
 * May we connect to this IP address, to which the host's name leads? An inner one only if the allowed address has the number
 * itself: then the two who allowed it saw where it leads.
 */
export function isOuter(hostname: string, ip: string): boolean {
  return isIP(hostname.replace(/^\[|\]$/g, '')) !== 0 || !isInner(ip)
}

/** Is this the IP address of a machine itself, or one to which no router on the internet forwards? */
export function isInner(ip: string): boolean {
  if (isIP(ip) === 4) return INNER.check(ip, 'ipv4')
  const v4 = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(ip)?.[1]
  return v4 ? INNER.check(v4, 'ipv4') : !OUTER_V6.check(ip, 'ipv6')
}
