"""Programs of earlier releases use the playbook models with their old field names."""

import pytest

from bot.core.playbook.file_format import FindingSpec, PlaybookSpec
from bot.core.playbook.lint import check_playbook
from tests.playbooks.shipped import ACTIONS, PROBES


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_program_builds_and_reads_the_models_with_their_old_fields():
    from bot.core.playbook.file_format import ManualStepSpec, OfferSpec, UnitSpec

    restart = OfferSpec(action="service.restart", with_={"unit": "web"}, together=True)
    offer = OfferSpec(action="service.reload", with_={"unit": "web"}, say="First reload.", then=restart)
    finding = FindingSpec(
        id="always",
        when="true",
        severity="info",
        say="it happens",
        evidence={"count": "1"},
        units={"count": UnitSpec(label="Count")},
        by_hand=(ManualStepSpec(say="Look"),),
        offer=(offer,),
    )
    spec = PlaybookSpec(name="own", title="Own", about="Does it?", probes=("units",), findings=(finding,))
    assert (spec.about, finding.say, finding.by_hand[0].say) == ("Does it?", "it happens", "Look")
    assert (finding.evidence, finding.units["count"].label, finding.offer) == ({"count": "1"}, "Count", (offer,))
    assert check_playbook(spec, "1", PROBES, ACTIONS)[0].actions == {"service.reload", "service.restart"}
