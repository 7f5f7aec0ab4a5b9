# Advisories and new versions of the packages: docs/reference/dependencies.md
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    # a poisoned release is usually withdrawn within days; security updates do not wait
    cooldown:
      default-days: 7
    groups:
      advisories:
        applies-to: security-updates
        patterns: ["*"]
      development:
        dependency-type: development
        update-types: [minor, patch]
      production:
        dependency-type: production
        update-types: [minor, patch]
