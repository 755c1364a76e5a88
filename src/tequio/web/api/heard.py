"""Who was heard at something, for programs: the counts that its page rests on."""

from __future__ import annotations

from ninja import Field, Schema


class HeardShareOut(Schema):
    """One thing that people may say of themselves."""

    code: str = Field(description="Its code, as a population has it")
    label: str = Field(description="Its words")
    count: int | None = Field(description="How many said it; null where that is withheld")


class HeardSideOut(Schema):
    """The people by one trait."""

    trait: str = Field(description="sector, sex, municipality, groups, or the code of a sensitive question")
    rounded_to: int = Field(description="Counts are multiples of this, and less than this from the truth; 1 is exact")
    may_overlap: bool = Field(description="Whether a person may be in several counts")
    asked: int | None = Field(description="Of how many people its counts are, where they are counted apart")
    unsaid: int | None = Field(description="How many did not say; null where that is withheld")
    shares: list[HeardShareOut] = Field(description="All that may be said")


class CrowdOut(Schema):
    """Some people who took part."""

    source: str = Field(description="Who they are: answers, proposals, door, report or table")
    counted: int = Field(description="How many of them are counted")
    people_low: int = Field(description="The fewest that they can be, counted or waiting")
    people_high: int = Field(description="The most that they can be")
    population: str | None = Field(description="What they are compared with (urn)")
    sides: list[HeardSideOut] = Field(description="By each trait that somebody said")


class HeardOut(Schema):
    """Who was heard."""

    crowds: list[CrowdOut] = Field(description="None where they are too few to tell of, or nobody was asked")
