package io.quorate.search.query;

import static io.quorate.search.query.SearchCommandTest.search;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.redis.CommandException;
import io.quorate.search.MemoryCorpus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextSearchTest {
    private static boolean finds(MemoryCorpus corpus, String query, String options) throws CommandException {
        return search(corpus, query, "NOCONTENT " + options).contains("k");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '^', quoteCharacter = '`', textBlock = """
            北京                 # true
            京                   # true
            北京开会             # true
            今天开会             # true
            北京 今天            # true
            我们今*              # true
            @t:(上海|北京)       # true
            "在北京开会"         # true
            "北京 开会 讨论"     # true
            "开会，讨论redis"    # true
            redis                # true
            讨论Redis集群        # true
            开会，集群           # true
            上海                 # false
            京北                 # false
            北京大学             # false
            会讨                 # false
            "今天开会"           # false
            -北京                # false
            """)
    void chineseIsFoundWithoutSpaces(String query, boolean isFound) throws CommandException {
        for (String language : new String[] {"LANGUAGE chinese", "LANGUAGE_FIELD language"}) {
            MemoryCorpus corpus = MemoryCorpus.of(language + " SCHEMA t TEXT");
            corpus.hash("k", "t", "我们今天在北京开会，讨论Redis集群。", "language", "Chinese");
            for (String options : new String[] {"DIALECT 1", "DIALECT 2", "LANGUAGE chinese", "VERBATIM"}) {
                assertThat(finds(corpus, query, options))
                        .as(language + ", " + options)
                        .isEqualTo(isFound);
            }
        }
    }

    @Test
    void otherLanguagesKeepChineseWordsWhole() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("LANGUAGE_FIELD language SCHEMA t TEXT");
        corpus.hash("k", "t", "visit 北京大学 today");
        assertThat(finds(corpus, "\"visit 北京大学 today\" 北京大学", "DIALECT 2")).isTrue();
        assertThat(finds(corpus, "北京", "DIALECT 2")).isFalse();
    }

    @Test
    void aChineseWordIsHighlightedAsOne() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("LANGUAGE chinese SCHEMA t TEXT");
        corpus.hash("k", "t", "从南京到北京开会");
        for (String query : new String[] {"北京", "\"北京\""}) {
            String reply =
                    new String(search(corpus, query, "HIGHLIGHT").toString().getBytes(ISO_8859_1), UTF_8);
            assertThat(reply).isEqualTo("[1, k, [t, 从南京到<b>北京</b>开会]]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"it's John's", "@t:(John's dogs' bowl)", "l'eau d'O'Brien", "it's 'dogs bowl'"})
    void anApostropheInAWordOpensNoPhrase(String query) throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("SCHEMA t TEXT");
        corpus.hash("k", "t", "It's John's dogs' bowl, with l'eau d'O'Brien");
        assertThat(finds(corpus, query, "DIALECT 2")).isTrue();
        assertThat(finds(corpus, query + " cat", "DIALECT 2")).isFalse();
    }

    /** RedisVL removes the control characters from a phrase, because Redis removes them from the text. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "first line\nsecond line",
                "one\r\n\r\nTwo\nthree four five\nsix",
                "so this\nis a\ntest case",
                "ends.\nStarts \n again\n",
                "shell \\\ncontinued\\\nline end",
                "今天在北\n京开会 in\nMay"
            })
    void aPhraseMatchesWithAndWithoutItsLineBreaks(String text) throws CommandException {
        for (String language : new String[] {"english", "chinese"}) {
            MemoryCorpus corpus = MemoryCorpus.of("LANGUAGE " + language + " SCHEMA other TEXT t TEXT");
            corpus.hash("k", "other", "some\nwords", "t", text);
            String joined = text.replaceAll("\\\\?[\r\n]", "");
            for (String dialect : new String[] {"DIALECT 1", "DIALECT 2"}) {
                assertThat(finds(corpus, "@t:(\"" + text + "\")", dialect)).isTrue();
                assertThat(finds(corpus, "@t:(\"" + joined + "\")", dialect)).isTrue();
                assertThat(finds(corpus, "(-@t:\"" + joined + "\")", dialect)).isFalse();
                assertThat(finds(corpus, "@other:(\"" + joined + "\")", dialect))
                        .isFalse();
            }
        }
    }

    @Test
    void wordsThatALineBreakJoinsKeepTheirPlace() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("SCHEMA t TEXT");
        corpus.hash("k", "t", "one two\nthree four five");
        assertThat(finds(corpus, "three twothree", "DIALECT 2")).isTrue();
        assertThat(finds(corpus, "\"twothree five\"", "DIALECT 2")).isFalse();
        assertThat(finds(corpus, "\"twothree three\"", "DIALECT 2")).isFalse();
    }
}
