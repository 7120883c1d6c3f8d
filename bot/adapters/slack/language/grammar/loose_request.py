"""Finds the paraphrase of a command anywhere in a text. The words that are left over are its reason."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.adapters.slack.language.grammar import reason
from bot.adapters.slack.language.grammar.change_syntax import explain_unexpected, prefer_targets
from bot.adapters.slack.language.grammar.opening import Opening, correct_verb, is_place, list_openings
from bot.adapters.slack.language.grammar.paraphrases import PARAPHRASES, REFERENTS, Paraphrase
from bot.adapters.slack.language.grammar.phrase import (
    Phrase,
    PhraseMatcher,
    Reading,
    Values,
    list_distinct,
    single_values,
)
from bot.adapters.slack.language.grammar.slots import TICKET
from bot.adapters.slack.language.grammar.words import CONJUNCTION, can_end_list, find_clause_end, locate_words
from bot.adapters.slack.language.phrasing import vocabulary
from bot.adapters.slack.language.typed_names import TypedNames, UnexpectedWord
from bot.core.text import sanitize_text

MAX_ASIDE_WORDS = 4
MAX_SEARCHED_WORDS = 60
"""The command must be among this many first words, because the search delays the acknowledgement."""
_REASON_KEYWORD = re.compile(rf"^(?:due to|reason is|reason:|{CONJUNCTION})(?:\s+|$)", re.IGNORECASE)
_REASON_START = re.compile(
    r"(?:for|to|per|re|before|ahead of|in order to|same as|we|i|it|its|they|there)\b", re.IGNORECASE
)
"""Text that starts like this is not a description of the word before it."""
_POLITE_WORDS = frozenset({"please", "pls", "plz", "you"})
_NOT_IN_ASIDE = vocabulary.QUALIFIERS | {"&", "and", "by", "like", "nor", "on", "or", "tcp", "than", "then", "udp"}


@dataclass(frozen=True, slots=True)
class LooseRequest:
    """A paraphrase with its values, and the remaining words as they were typed."""

    paraphrase: Paraphrase
    values: Values
    reason: str


@dataclass(frozen=True, slots=True)
class NearMiss:
    """The command whose paraphrase matches the most words, and why the text is not that command."""

    name: str
    error: UnexpectedWord


@dataclass(frozen=True, slots=True)
class _Candidate:
    """One reading of one paraphrase."""

    paraphrase: Paraphrase
    opening: Opening
    reading: Reading

    @property
    def rank(self) -> tuple[int, int]:
        """The reading that explains the most words is the best, and among those the one that skips the fewest."""
        skipped_count = sum(map(len, self.reading.asides))
        return self.reading.end - self.opening.verb - skipped_count, -skipped_count


def find_request(text: str, names: TypedNames) -> LooseRequest | NearMiss | None:
    """None if nothing in the text starts like a paraphrase."""
    return _RequestFinder(text, names).find()


class _RequestFinder:
    """Reads one text."""

    def __init__(self, text: str, names: TypedNames) -> None:
        self._text = text
        self._names = names
        self._words = locate_words(text, names)
        self._openings = list(list_openings(text, self._words[:MAX_SEARCHED_WORDS], names))
        self._texts = [word.text for word in self._words[:MAX_SEARCHED_WORDS]]
        for opening in self._openings:
            if opening.is_separate:
                previous_word = self._texts[opening.verb - 1] if opening.verb else ""
                self._texts[opening.verb] = correct_verb(self._texts[opening.verb], previous_word, names)
        asides = {position: list(self._list_asides(position)) for position in range(len(self._texts))}
        self._matcher = PhraseMatcher(self._texts, names, asides)

    def find(self) -> LooseRequest | NearMiss | None:
        candidates = list(self._list_candidates())
        if not candidates:
            return self._find_near_miss()
        best = max(candidates, key=lambda candidate: candidate.rank)
        try:
            return self._accept(best)
        except UnexpectedWord as error:
            return NearMiss(best.paraphrase.name, error)

    def _list_asides(self, position: int) -> Iterator[range]:
        """A parenthesis, or a few words without a value: "restart nginx real quick on web-1"."""
        if self._is_parenthesis(position):
            ends = (index for index in range(position, len(self._words)) if ")" in self._quote(index, index + 1))
            yield range(position, next(ends, position) + 1)
            return
        for end in range(position + 1, min(position + MAX_ASIDE_WORDS + 1, len(self._words))):
            word = self._words[end - 1]
            if word.starts_clause or word.text.lower() in _NOT_IN_ASIDE or reason.is_argument(word.text, self._names):
                return
            if not self._words[end].starts_clause:
                yield range(position, end)

    def _is_parenthesis(self, position: int) -> bool:
        return self._text.startswith("(", self._words[position].start)

    def _list_candidates(self) -> Iterator[_Candidate]:
        """The best reading of each paraphrase at each opening, unless it has several."""
        paraphrases = [paraphrase for paraphrase in PARAPHRASES if self._matcher.has_keywords(paraphrase.phrase)]
        for opening in self._openings:
            for paraphrase in paraphrases:
                if not (opening.is_separate or paraphrase.has_verb):
                    continue
                readings = self._matcher.match(paraphrase.phrase, opening.verb)
                if paraphrase.needs_values:
                    readings = [reading for reading in readings if _is_specific(reading.values)]
                candidates = [_Candidate(paraphrase, opening, reading) for reading in readings]
                candidates = [candidate for candidate in candidates if self._can_end(candidate)]
                best_rank = max((candidate.rank for candidate in candidates), default=None)
                best = [candidate for candidate in candidates if candidate.rank == best_rank]
                meanings = prefer_targets(list_distinct([candidate.reading for candidate in best]))
                if len(meanings) == 1:
                    yield next(candidate for candidate in best if {*candidate.reading.values} == {*meanings[0]})

    def _can_end(self, candidate: _Candidate) -> bool:
        """A command takes all of a later clause or none of it: in ", 200 drops/s", the number is not a value."""
        end = candidate.reading.end
        if find_clause_end(self._words, end) == end:
            # A ticket that only starts a parenthesis stays in it: "(CHG-9, connections were cut)".
            return not (TICKET.fullmatch(self._texts[end - 1]) and re.fullmatch(r"\([^)]*", self._quote(end - 1, end)))
        positions = range(candidate.opening.verb, end)
        verb = next((index for index in positions if not is_place(self._texts[index], self._names)), end)
        skipped_positions = {index for aside in candidate.reading.asides for index in (*aside, aside.stop)}
        return not any(self._words[index].starts_clause for index in set(range(verb + 1, end)) - skipped_positions)

    def _find_near_miss(self) -> NearMiss | None:
        if not self._openings:
            return None
        start = self._openings[0].verb
        words_read: dict[str, int] = {}
        for paraphrase in PARAPHRASES:
            self._matcher.match(paraphrase.phrase, start)
            words_read[paraphrase.name] = max(self._matcher.words_read, words_read.get(paraphrase.name, 0))
        name = max(words_read, key=lambda name: (words_read[name], name == self._texts[start].lower()))
        return NearMiss(name, self._explain_unexpected(start, words_read[name])) if words_read[name] > start else None

    def _explain_unexpected(self, start: int, position: int) -> UnexpectedWord:
        words = [word.text for word in self._words[start : find_clause_end(self._words, position + 1)]]
        return explain_unexpected(words, position - start, self._names)

    def _accept(self, candidate: _Candidate) -> LooseRequest:
        """Raises UnexpectedWord unless the remaining words can be the reason."""
        opening, reading = candidate.opening, candidate.reading
        values = self._resolve_references(candidate)
        if not _is_specific(values) and (candidate.paraphrase.needs_values or not opening.is_separate):
            raise UnexpectedWord("a value is missing")
        self._check_asides(candidate, values)
        self._check_next_clause(candidate, values)
        self._check_numbers(candidate)
        before = _trim(self._quote(0, opening.start))
        asides = [_trim(self._quote(aside.start, aside.stop)) for aside in reading.asides]
        after = _trim(self._quote(reading.end, len(self._words)))
        command_words = self._words[opening.start : find_clause_end(self._words, reading.end)]
        is_polite = opening.is_polite or any(word.text.lower() in _POLITE_WORDS for word in command_words)
        if any(word.has_question_mark for word in command_words):
            if not is_polite:
                raise UnexpectedWord("a question changes nothing")
        elif is_polite:
            after = after.rstrip("?")  # "can you restart nginx, it's stuck?"
        if reason.is_conditional_clause(before):
            raise reason.explain_objection(before)
        target = single_values(values).get("target") or self._names.thread.host
        for text in (before.rstrip("?"), *asides, after):
            reason.check_reason(text, self._names, target)
        return LooseRequest(candidate.paraphrase, values, _join_clauses(before, *asides, after))

    def _check_asides(self, candidate: _Candidate, values: Values) -> None:
        for aside in candidate.reading.asides:
            text = self._quote(aside.start, aside.stop)
            is_doubtful = not _is_specific(values) or reason.is_predicate(text) or reason.is_condition(text)
            if is_doubtful and not self._is_parenthesis(aside.start):
                raise self._explain_unexpected(candidate.opening.verb, aside.start)

    def _check_numbers(self, candidate: _Candidate) -> None:
        """A number that the command's own clause leaves over may belong to a value, as in "twenty four hours"."""
        reading = candidate.reading
        skipped = [index for aside in reading.asides if not self._is_parenthesis(aside.start) for index in aside]
        for position in (*skipped, *range(reading.end, find_clause_end(self._words, reading.end))):
            if reason.is_number(self._words[position].text):
                raise UnexpectedWord(f'unexpected "{sanitize_text(self._words[position].text, 60)}"')

    def _check_next_clause(self, candidate: _Candidate, values: Values) -> None:
        """Raise UnexpectedWord if the words that follow the command may belong to it."""
        reading = candidate.reading
        if reading.end == len(self._words):
            return
        clause = self._quote(reading.end, find_clause_end(self._words, reading.end + 1))
        if self._words[reading.end].starts_clause:
            if reason.is_conditional_clause(clause):
                raise reason.explain_objection(clause)
            return
        target = single_values(reading.values).get("target", "")
        is_self_contained = (
            _is_specific(values) and candidate.paraphrase.has_verb and not self._may_alter_hosts(reading)
        )
        if (
            reason.continues_request(clause, self._names)
            or not (is_self_contained or _REASON_START.match(clause))
            or (not target and reason.may_name_hosts(clause))
        ):
            is_preposition = self._words[reading.end].text.lower() in ("on", "in") and len(clause.split()) > 1
            raise self._explain_unexpected(candidate.opening.verb, reading.end + is_preposition)

    def _may_alter_hosts(self, reading: Reading) -> bool:
        """Any word can narrow a group ("on web canaries"), or make a subject of a list ("and lb-2 report errors")."""
        target = single_values(reading.values).get("target", "")
        last_name = reading.values[-1][0] if reading.values else ""
        if last_name == "excluded":
            return True
        if target and any(term not in self._names.hosts for term in target.split(",")):
            return last_name == "target" or self._words[reading.end].text.lower() in ("at", "in", "on")
        return last_name == "target" and "," in target and not can_end_list(self._words, reading.end)

    def _resolve_references(self, candidate: _Candidate) -> Values:
        """Take what "it" stands for, and a missing host, from the other words, if they leave no choice."""
        typed_values = single_values(candidate.reading.values)
        values = tuple((name, value) for name, value in candidate.reading.values if value)
        positions = list(range(candidate.opening.start))
        for name in (name for name, value in typed_values.items() if not value):
            values += self._find_referent(REFERENTS[name], positions, single_values(values))
        if "target" in typed_values or "{target}" not in candidate.paraphrase.command:
            return values
        if not self._names.thread.host:  # in a thread, a later host is more likely one that noticed the problem
            positions += range(candidate.reading.end, len(self._words))
        return values + self._find_referent(
            REFERENTS["director" if "real_server" in typed_values else "target"], positions, {}
        )

    def _find_referent(self, patterns: Sequence[str], positions: Sequence[int], known: Mapping[str, str]) -> Values:
        for pattern in patterns:
            readings = (reading for start in positions for reading in self._matcher.match(Phrase(pattern), start))
            referents = {reading.values[0] for reading in readings if not self._is_doubtful_referent(reading)}
            referents = {(name, value) for name, value in referents if value not in known.values()}
            if referents:
                return (*referents,) if len(referents) == 1 else ()
        return ()

    def _is_doubtful_referent(self, reading: Reading) -> bool:
        """In "on web-1, lb-1 and lb-2 report errors", it is unclear where the list ends. "or" leaves a choice."""
        if "or" in (*self._texts[: reading.end - 1][-1:], *self._texts[reading.end :][:1]):
            return True
        is_list = "," in reading.values[0][1]
        return is_list and not (self._words[reading.end - 1].starts_clause or can_end_list(self._words, reading.end))

    def _quote(self, start: int, end: int) -> str:
        """The words between two positions, as they were typed."""
        words = self._words[start:end]
        return self._text[words[0].start : words[-1].end] if words else ""


def _is_specific(values: Values) -> bool:
    """Whether the values say what to do, and not only where."""
    return any(name not in ("target", "excluded", "key", "previous", "remark") for name, _ in values)


def _join_clauses(*clauses: str) -> str:
    """The clauses with a comma after each one that has no punctuation of its own."""
    *first_clauses, last_clause = [clause for clause in clauses if clause] or [""]
    return " ".join(
        [*(clause if clause.endswith(("!", "?")) else f"{clause}," for clause in first_clauses), last_clause]
    )


def _trim(text: str) -> str:
    """Remove the punctuation and the conjunction that join a reason to the command."""
    text = re.sub(r"^(?:[-=]>|[→,;])\s*", "", text)
    text = _REASON_KEYWORD.sub("", re.sub(r"^\(([^()]*)\)[,.]?$", r"\1", text))
    if "(" not in text:  # the command ends inside a parenthesis
        text = re.sub(r"(?<=\w)\)", "", text)
    ends_with_emoji = re.search(r"(?<!\w):[\w+-]+:$", text)
    return text if ends_with_emoji else text.rstrip(",;.:")
