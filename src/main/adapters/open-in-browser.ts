/** Only for somebody who sits at this machine. The terminal names the address too, so a failure is not told. */
export async function openInBrowser(address: string): Promise<void> {
  const { DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME, SSH_CONNECTION } = process.env
  const hasDesktop = process.platform !== 'linux' || Boolean(DISPLAY || WAYLAND_DISPLAY || WSL_DISTRO_NAME)
  if (!process.stdin.isTTY || !hasDesktop || SSH_CONNECTION) return
  const { default: open } = await import('open')
  await open(address).catch(() => {})
}
