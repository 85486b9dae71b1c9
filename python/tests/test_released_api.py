"""Code written against any release of the package still runs."""

from pathlib import Path

import api_signatures

# Each has a step in docs/upgrading.md.
INTENDED_BREAKS = {"RedisCache.__init__ defaults to appendonly=False"}


def breaks(released, current):
    """What was removed, and the new required parameters that an existing call would lack."""
    old_names = {line.split()[0] for line in released}
    removed = {line for line in released - current if " requires " not in line}
    required = {line for line in current - released if " requires " in line}
    return sorted(removed | {line for line in required if line.split()[0] in old_names})


def test_released_api_is_still_there():
    releases = list(Path(__file__).parent.glob("api-v*.txt"))
    assert releases
    for release in releases:
        released = set(release.read_text(encoding="utf-8").splitlines()) - INTENDED_BREAKS
        assert breaks(released, api_signatures.facts()) == [], release.name


def test_removals_and_new_required_parameters_are_breaks_but_additions_are_not():
    released = {"f exists", "f requires a", "g exists"}
    current = {"f exists", "f requires b", "h exists", "h requires c"}
    assert breaks(released, current) == ["f requires b", "g exists"]
